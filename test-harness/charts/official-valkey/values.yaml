image:
  tag: 8.1.1
auth:
  aclUsers:
    default:
      # If it is empty, the installation draws a password.
      password: ""
